# CONTRIBUTING.md lists the variables and secrets that this workflow needs.
name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+*']

permissions:
  contents: read

concurrency: release

defaults:
  run:
    shell: bash

jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262 # v4.4.0
      - id: list
        run: |
          names=$(.ci/run --list | jq --raw-input --null-input --compact-output '[inputs]')
          echo "names=$names" >> "$GITHUB_OUTPUT"

  checks:
    needs: list
    uses: ./.github/workflows/jobs.yml
    with:
      names: ${{ needs.list.outputs.names }}

  # A job of its own, so that the site's packages never run beside the secrets.
  build-site:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      pages: read
    outputs:
      url: ${{ steps.pages.outputs.base_url }}
    steps:
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262 # v4.4.0
      - uses: actions/setup-java@cf277c60eb25467037889841efdb72551f06f6c3 # v4.9.1
        with: { distribution: temurin, java-version: 25 }
      - run: .ci/install-maven "$RUNNER_TEMP/maven" >> "$GITHUB_PATH"
      - uses: actions/setup-node@49933ea5288caeca8642d1e84afbd3f7d6820020 # v4.4.0
        with: { node-version: 26 }
      - id: pages
        uses: actions/configure-pages@983d7736d9b0ae728b81ab479565c72886d7745b # v5.0.0
      - run: |
          tools/release/rewrite-docs "${GITHUB_REF_NAME#v}" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
          docs/site/build.js "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME" "$BASE_PATH/"
        env:
          BASE_PATH: ${{ steps.pages.outputs.base_path }}
      - uses: actions/upload-pages-artifact@7b1f4a764d45c48632c6b24a0339c27f5614fb0b # v4.0.0
        with:
          path: docs/site/target/html

  release:
    needs: [checks, build-site]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262 # v4.4.0
      - uses: actions/setup-java@cf277c60eb25467037889841efdb72551f06f6c3 # v4.9.1
        with: { distribution: temurin, java-version: 25 }
      - run: .ci/install-maven "$RUNNER_TEMP/maven" >> "$GITHUB_PATH"
      - run: sudo apt-get update && sudo apt-get install -y gcc-aarch64-linux-gnu libc6-dev-arm64-cross
      - name: Build and publish the artifacts
        run: |
          [ -z "$PRIVATE_KEY" ] || gpg --batch --import <<< "$PRIVATE_KEY"
          unset PRIVATE_KEY
          key=$(gpg --list-secret-keys --with-colons | awk -F : '$1 == "sec" { print $5 }')
          tools/release/run --version "${GITHUB_REF_NAME#v}" --source "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" \
            --site "$SITE" --developer "$DEVELOPER" --key "$key" --baseline "$REPOSITORY" \
            --to "${TARGET:?set the variable RELEASE_TARGET}" --to "$RUNNER_TEMP/repository"
        env:
          SITE: ${{ needs.build-site.outputs.url }}
          DEVELOPER: ${{ vars.RELEASE_DEVELOPER }}
          TARGET: ${{ vars.RELEASE_TARGET }}
          REPOSITORY: ${{ vars.RELEASE_REPOSITORY }}
          PRIVATE_KEY: ${{ secrets.RELEASE_PRIVATE_KEY }}
          RELEASE_PASSPHRASE: ${{ secrets.RELEASE_PASSPHRASE }}
          RELEASE_CREDENTIALS: ${{ secrets.RELEASE_CREDENTIALS }}
      - name: Create the release on GitHub
        run: |
          version=${GITHUB_REF_NAME#v}
          files=$RUNNER_TEMP/repository/dev/heddle/heddle/$version/heddle-$version
          awk -v heading="## ${version%%-*}" '/^## / { wanted = $0 == heading; next } wanted' CHANGELOG.md |
            gh release create "$GITHUB_REF_NAME" --title "Heddle $version" --notes-file - --prerelease="$PRERELEASE" \
              "$files".tar.gz* "$files"-cyclonedx.json
        env:
          GH_TOKEN: ${{ github.token }}
          PRERELEASE: ${{ contains(github.ref_name, '-') }}

  deploy-site:
    needs: release
    if: ${{ !contains(github.ref_name, '-') }}
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment: github-pages
    steps:
      - uses: actions/deploy-pages@d6db90164ac5ed86f2b6aed7e0febac5b3c0c03e # v4.0.5
