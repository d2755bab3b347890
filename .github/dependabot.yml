# The programs in lab/tools are left out: their versions are what the tests are about.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      libraries:
        update-types: [minor, patch]
  - package-ecosystem: npm
    directory: /site
    schedule:
      interval: monthly
    groups:
      site:
        patterns: ["*"]
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/tools]
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
