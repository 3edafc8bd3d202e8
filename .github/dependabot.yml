# The libraries under config/clients are left out: the docs give results for their exact versions.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      compatible:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/setup]
    schedule:
      interval: monthly
  - package-ecosystem: gomod
    directories: [/config/gitops/health, /config/release/validator, /config/torture/porcupine]
    schedule:
      interval: monthly
