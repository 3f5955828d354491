# Holds settings, which pods read as variables or as files.
apiVersion: v1
kind: ConfigMap
metadata:
  name: example-config
data:
  LOG_LEVEL: info
  WORKERS: '4' # Every value is a string, so a number needs quotes.
  app.conf: |
    colour = blue
    greeting = hello
