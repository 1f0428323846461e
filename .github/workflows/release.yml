# Publishes the packages when a tag such as v1.2.3 is pushed. NuGet.org gets them only if the secret NUGET_API_KEY is set.
name: release
on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+", "v[0-9]+.[0-9]+.[0-9]+-*"]
permissions:
  contents: write
  packages: write
jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - name: Take the version from the tag
        run: echo "ELASTICKV_JEPSEN_VERSION=${GITHUB_REF_NAME#v}" >>"$GITHUB_ENV"
      - run: make images dist BASE_IMAGE=debian:bookworm-slim RUNTIMES="linux-x64 linux-arm64"
      - name: Install and try every package
        run: .ci/install
      - uses: docker/setup-qemu-action@v4
      - uses: docker/login-action@v4
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
          NUGET_API_KEY: ${{ secrets.NUGET_API_KEY }}
        run: .ci/publish
