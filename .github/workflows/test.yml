# Tests each push on Linux, and compiles both programs on Windows and macOS. See docs/platforms.md.
name: Test

on:
  push:
    branches: ["**"]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

env:
  # A runner never builds twice, and its disk is small.
  CARGO_INCREMENTAL: "0"

jobs:
  test:
    runs-on: ubuntu-24.04
    # Debian 12, like the developers' machines: Ubuntu has Chromium only as a snap.
    container:
      image: rust:bookworm
      options: --init --shm-size 2g
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: 22
      - name: Install the pinned Rust
        run: rustup toolchain install
      - name: Let Git read the checkout, which belongs to the runner's user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        if: failure()
        with:
          name: logs
          path: target/test

  compile:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-15]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: 22
      - name: Install the pinned Rust
        run: rustup toolchain install
      - name: Build the UI
        run: npm --prefix ui ci && npm --prefix ui run build
      - name: Compile the window and the terminal program
        run: cargo build --locked --package sealroad --bin sealroad --package sealroad-desktop --bin sealroad-desktop
      - name: Play the demo
        run: target/debug/sealroad demo --play --out "$RUNNER_TEMP/demo"
