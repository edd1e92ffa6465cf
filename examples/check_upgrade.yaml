# A workflow for GitHub Actions that checks a plan of Terraform before it is applied. Save it in .github/workflows/.
# docs/guides/pipeline.md explains the check. The job needs credentials for your cloud and your cluster.
name: Check the upgrade of the node pools
on:
  pull_request:
    paths: ["terraform/**", "accepted.yaml"]
  # Only a cache of the default branch serves all pull requests, and GitHub deletes it after a week without use.
  schedule:
  - cron: "0 4 * * 1,4"
  workflow_dispatch:
permissions:
  contents: read
env:
  # Set both variables in your repository. The plugin is compiled again only for another commit.
  URL: ${{ vars.DRAINPLAN_REPOSITORY }}
  COMMIT: ${{ vars.DRAINPLAN_COMMIT }}
jobs:
  plugin:
    runs-on: ubuntu-latest
    steps:
    - id: cache
      uses: actions/cache@v5
      with:
        path: ~/.drainplan
        key: drainplan-${{ env.COMMIT }}
    - name: Build the plugin
      if: steps.cache.outputs.cache-hit != 'true'
      run: cargo install --locked --profile quick --git "$URL" --rev "$COMMIT" --root ~/.drainplan --bin kubectl-drainplan drainplan
  forecast:
    if: github.event_name == 'pull_request'
    needs: plugin
    runs-on: ubuntu-latest
    steps:
    - uses: actions/checkout@v6
    - uses: hashicorp/setup-terraform@v3
      with: {terraform_wrapper: false}
    # Log in to your cloud here, and write a kubeconfig for a user with the ClusterRole drainplan-forecast.
    - uses: actions/cache/restore@v5
      with:
        path: ~/.drainplan
        key: drainplan-${{ env.COMMIT }}
        fail-on-cache-miss: true
    - name: Install the plugin
      run: echo "$HOME/.drainplan/bin" >> "$GITHUB_PATH"
    - name: Plan
      run: |
        terraform -chdir=terraform init -input=false
        terraform -chdir=terraform plan -input=false -out="$RUNNER_TEMP/tfplan"
    # The step fails unless each pool that the plan rolls would succeed. The report is on the page of the run in either case.
    # Without accepted findings, accepted.yaml is an empty file. The JSON of a plan has secrets, so it is neither printed nor saved.
    - name: Forecast
      run: |
        terraform -chdir=terraform show -json "$RUNNER_TEMP/tfplan" |
          kubectl drainplan forecast --pools - --ignore accepted.yaml -o markdown >> "$GITHUB_STEP_SUMMARY"
