# Builds the installers for a tag such as v1.2.3, and attaches them to a draft release. See docs/platforms.md.
name: Release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  bundle:
    strategy:
      fail-fast: false
      matrix:
        include:
          # The .deb needs the C library of the system that built it or a newer one, hence Debian 12.
          - { os: ubuntu-24.04, container: "rust:bookworm" }
          - { os: windows-2025, container: "" }
          - { os: macos-15, container: "" }
          - { os: macos-15-intel, container: "" }
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    timeout-minutes: 240
    env:
      # Without both, the programs have no source of updates.
      SEALROAD_UPDATE_URL: ${{ vars.SEALROAD_UPDATE_URL }}
      SEALROAD_UPDATE_KEY: ${{ vars.SEALROAD_UPDATE_KEY }}
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: 22
      - name: Install the pinned Rust
        run: rustup toolchain install
      - name: Compare the tag with the version
        if: github.ref_type == 'tag'
        run: grep --fixed-strings --line-regexp "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
      - name: Install NSIS
        if: runner.os == 'Windows'
        run: choco install nsis --yes --no-progress
      - name: Build the installer, and sign it if the secrets are given
        env:
          SEALROAD_SIGN_COMMAND: ${{ runner.os == 'Windows' && secrets.SEALROAD_SIGN_COMMAND || '' }}
          APPLE_CERTIFICATE: ${{ runner.os == 'macOS' && secrets.APPLE_CERTIFICATE || '' }}
          APPLE_CERTIFICATE_PASSWORD: ${{ runner.os == 'macOS' && secrets.APPLE_CERTIFICATE_PASSWORD || '' }}
          APPLE_SIGNING_IDENTITY: ${{ runner.os == 'macOS' && secrets.APPLE_SIGNING_IDENTITY || '' }}
          APPLE_ID: ${{ runner.os == 'macOS' && secrets.APPLE_ID || '' }}
          APPLE_PASSWORD: ${{ runner.os == 'macOS' && secrets.APPLE_PASSWORD || '' }}
          APPLE_TEAM_ID: ${{ runner.os == 'macOS' && secrets.APPLE_TEAM_ID || '' }}
        run: |
          # A missing secret is an empty variable, which Tauri's bundler would try to sign with.
          for name in "${!APPLE_@}"; do
            [ -n "${!name}" ] || unset "$name"
          done
          cargo xtask bundle
      - name: Do the main job with the package
        if: runner.os == 'Linux'
        run: cargo xtask installs target/bundle/*.deb
      - name: Install, and play the demo
        if: runner.os == 'Windows'
        shell: pwsh
        run: |
          Start-Process (Get-Item target/bundle/*-setup.exe).FullName -ArgumentList /S -Wait
          & "$env:LOCALAPPDATA\Programs\Sealroad\sealroad.exe" demo --play --out "$env:RUNNER_TEMP\demo"
      - name: Play the demo
        if: runner.os == 'macOS'
        run: target/release/bundle/macos/Sealroad.app/Contents/MacOS/sealroad demo --play --out "$RUNNER_TEMP/demo"
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: ${{ matrix.os }}
          path: target/bundle/sealroad-*
          if-no-files-found: error

  draft:
    if: github.ref_type == 'tag'
    needs: bundle
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          merge-multiple: true
      - name: Write the checksums and the manifest of updates
        run: |
          version=${GITHUB_REF_NAME#v}
          sha256sum sealroad-* > SHA256SUMS
          dpkg-deb --extract "sealroad-$version-linux-x86_64.deb" "$RUNNER_TEMP/deb"
          "$RUNNER_TEMP/deb/usr/bin/sealroad" update manifest "$version" --out update.json \
            --file "linux-x86_64=sealroad-$version-linux-x86_64.deb" \
            --file "macos-aarch64=sealroad-$version-macos-aarch64.dmg" \
            --file "macos-x86_64=sealroad-$version-macos-x86_64.dmg" \
            --file "windows-x86_64=sealroad-$version-windows-x86_64-setup.exe"
      # The key that signs the manifest is not kept here: sign update.json, attach the signature, then publish.
      - name: Make the draft
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes "See CHANGELOG.md." sealroad-* SHA256SUMS update.json
