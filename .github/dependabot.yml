# The Rust image of the Dockerfile is not listed, because it must change together with rust-toolchain.toml.
# Go modules and npm packages are not listed, because they pin tools and test clusters, and none of them is shipped.
version: 2
updates:
- package-ecosystem: cargo
  directory: /
  schedule: {interval: weekly}
  commit-message: {prefix: deps}
  groups:
    # Each version of kube needs one version of k8s-openapi.
    kubernetes:
      patterns: [kube, "kube-*", k8s-openapi]
    crates:
      update-types: [minor, patch]

- package-ecosystem: github-actions
  directory: /
  schedule: {interval: monthly}
  commit-message: {prefix: ci}
  groups:
    actions:
      patterns: ["*"]
