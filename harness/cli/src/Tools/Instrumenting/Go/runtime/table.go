package jepsenpoints

// The instrumenter generates this file. These values only let go vet compile the package.
const count, digest, table = 1, "", ""
