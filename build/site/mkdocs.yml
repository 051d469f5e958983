# Used by build/site/build. hooks.py derives the navigation from docs/README.md.
site_name: Synod
docs_dir: ../../docs
site_dir: ../../out/site
use_directory_urls: false
hooks: [hooks.py]
not_in_nav: |
  /source/

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: material
  font: false
  features:
    - content.code.copy
    - navigation.footer
    - search.highlight
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default}
    - {media: "(prefers-color-scheme: dark)", scheme: slate}

plugins:
  - search:
      # Also finds the words of Fault.CRASH, run.join() and @Idempotent.
      separator: '[\s\-,:=\[\]()"`/@]+|\.(?!\d)'

extra_css: [search.css]
extra_javascript: [search.js]

markdown_extensions:
  - admonition
  - tables
  - toc:
      permalink: true
      # GitHub's anchors, so that the same links work in both places.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format
