{{#omitted}}
  echo "create.sh: warning: without an environment, this part of the design is not applied: {{.}}." >&2
{{/omitted}}
