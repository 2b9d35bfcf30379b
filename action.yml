name: Heddle
description: Runs the tests of a Maven, Gradle or sbt project in many schedules, and explains those that are flaky.
branding: { icon: shuffle, color: blue }

inputs:
  version:
    description: The Heddle version, for Maven and for merging. The default is that of the action's tag.
  time:
    description: A time budget, such as 10m. By default, each test runs once, and the search then takes up to 5m.
  since:
    description: Search only the tests that run lines changed since this commit. Empty searches all tests.
    default: ${{ github.event.pull_request.base.sha }}
  seed:
    description: The seed for generating schedules.
  shard:
    description: The shard of the test classes to run, such as 2/8.
  accept-unsupported:
    description: If true, tests that Heddle cannot run do not fail the job.
  merge:
    description: If true, runs no tests, and merges the results of all shards.
    default: "false"
  command:
    description: The command that runs Heddle. The default depends on the project's build file.
  working-directory:
    description: The project's directory.
    default: .
  name:
    description: The name of the cache and the artifacts. Each use of the action in a workflow needs its own.
    default: heddle

runs:
  using: composite
  steps:
    - id: prepare
      shell: bash
      run: '"$GITHUB_ACTION_PATH/tools/action/run" prepare'
      env:
        INPUT_NAME: ${{ inputs.name }}
        INPUT_SHARD: ${{ inputs.shard }}
        INPUT_MERGE: ${{ inputs.merge }}

    - id: cache
      if: inputs.merge != 'true'
      uses: actions/cache/restore@0057852bfaa89a56745cba8c7296529d2fc39830 # v4.3.0
      with:
        path: ${{ runner.temp }}/heddle-cache
        key: ${{ steps.prepare.outputs.artifact }}-${{ runner.os }}-${{ github.sha }}
        restore-keys: ${{ steps.prepare.outputs.artifact }}-${{ runner.os }}-

    - if: inputs.merge == 'true'
      uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093 # v4.3.0
      with:
        pattern: ${{ inputs.name }}-shard-*
        path: ${{ steps.prepare.outputs.results }}

    - shell: bash
      working-directory: ${{ inputs.working-directory }}
      run: '"$GITHUB_ACTION_PATH/tools/action/run" "$STEP"'
      env:
        STEP: ${{ inputs.merge == 'true' && 'merge' || 'test' }}
        RESULTS: ${{ steps.prepare.outputs.results }}
        HEDDLE_CACHE: ${{ runner.temp }}/heddle-cache
        INPUT_VERSION: ${{ inputs.version }}
        INPUT_TIME: ${{ inputs.time }}
        INPUT_SINCE: ${{ inputs.since }}
        INPUT_SEED: ${{ inputs.seed }}
        INPUT_SHARD: ${{ inputs.shard }}
        INPUT_ACCEPT_UNSUPPORTED: ${{ inputs.accept-unsupported }}
        INPUT_COMMAND: ${{ inputs.command }}

    # Saved in a step of its own, because actions/cache saves nothing if a test is flaky.
    - if: ${{ !cancelled() && steps.cache.outcome == 'success' && steps.cache.outputs.cache-hit != 'true' }}
      uses: actions/cache/save@0057852bfaa89a56745cba8c7296529d2fc39830 # v4.3.0
      with:
        path: ${{ runner.temp }}/heddle-cache
        key: ${{ steps.cache.outputs.cache-primary-key }}

    - if: ${{ !cancelled() && steps.prepare.outcome == 'success' }}
      uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
      with:
        name: ${{ steps.prepare.outputs.artifact }}
        path: ${{ steps.prepare.outputs.results }}
        overwrite: true
