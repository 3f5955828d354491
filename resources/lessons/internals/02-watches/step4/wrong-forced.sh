kubectl replace --force -f settings.yaml
