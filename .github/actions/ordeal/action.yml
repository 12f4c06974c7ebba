name: Ordeal
description: Assesses a PostgreSQL high-availability configuration, or runs scenarios, and writes the job summary.
inputs:
  command:
    description: assess or run
    default: assess
  arguments:
    description: The command's files and options, separated by spaces or line breaks. Quotes group words.
    required: true
runs:
  using: composite
  steps:
    - shell: bash
      env:
        ORDEAL_COMMAND: ${{ inputs.command }}
        ORDEAL_ARGUMENTS: ${{ inputs.arguments }}
      run: '"$GITHUB_ACTION_PATH/run"'
