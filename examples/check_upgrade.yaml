# A workflow for GitHub Actions that checks a plan of Terraform before it is applied. Save it in .github/workflows/.
# docs/guides/pipeline.md explains the check. The job needs credentials for your cloud and your cluster.
name: Check the upgrade of the node pools
on:
  pull_request:
    paths: ["terraform/**", "accepted.yaml"]
permissions:
  contents: read
jobs:
  forecast:
    runs-on: ubuntu-latest
    steps:
    - uses: actions/checkout@v6
    - uses: hashicorp/setup-terraform@v3
      with: {terraform_wrapper: false}
    # Log in to your cloud here, and write a kubeconfig for a user with the ClusterRole drainplan-forecast.
    - name: Install the plugin
      env:
        URL: ${{ vars.DRAINPLAN_REPOSITORY }}
      run: cargo install --locked --profile quick --git "$URL" --bin kubectl-drainplan drainplan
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
