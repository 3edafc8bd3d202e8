# Run config/docs/build. The navigation comes from docs/README.md: see hooks.py.
site_name: RedisReplicaSet
docs_dir: ../../docs
site_dir: ../../target/site
use_directory_urls: false
hooks: [hooks.py]
not_in_nav: /source/

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: material
  custom_dir: theme
  font: false # The site loads nothing from other hosts.
  features: [content.code.copy, navigation.footer, search.highlight]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default}
    - {media: "(prefers-color-scheme: dark)", scheme: slate}
extra_css: [manual.css]

plugins:
  # Splitting at punctuation lets "selfElection" find "spec.failover.selfElection".
  - search: {separator: '[\s\-.,:/=()\[\]]+'}

markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      # The same anchors as on GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
