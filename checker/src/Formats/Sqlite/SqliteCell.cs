namespace Elastickv.Jepsen.Checker.Formats.Sqlite;

/// <summary>The record stored in a SQLite b-tree cell.</summary>
/// <param name="Payload">The whole payload, including overflow pages.</param>
/// <param name="Offset">The offset of its page in the database file.</param>
/// <param name="Scattered">Whether it uses overflow pages.</param>
internal sealed record SqliteCell(byte[] Payload, long Offset, bool Scattered);
