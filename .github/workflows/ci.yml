name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  landing:
    uses: ./.github/workflows/jobs.yml
    with:
      group: landing

  # The one check that branch protection requires. It always runs, because GitHub counts a skipped job as passed.
  status:
    needs: landing
    if: always()
    runs-on: ubuntu-24.04
    steps:
      - run: test '${{ needs.landing.result }}' = success
