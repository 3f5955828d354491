goal: Make the webhook `check.example.com` of the ValidatingWebhookConfiguration `<name>` refuse requests when it cannot be called.
command: kubectl patch
level: 3
topics: [cka/debug-components]
view: api-server
setup: |-
  echo '{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: <name>},
    webhooks: [{name: check.example.com, admissionReviewVersions: [v1], sideEffects: None, failurePolicy: Ignore,
      rules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [widgets]}],
      clientConfig: {service: {namespace: checks, name: <name>}}}]}' | create
check: conforms validatingwebhookconfiguration/<name> 'want(.webhooks[0].failurePolicy; "Fail")'
answer: kubectl patch validatingwebhookconfiguration <name> -p '{"webhooks":[{"name":"check.example.com","failurePolicy":"Fail"}]}'
note: If such a webhook checks pods, exempt its own namespace. Otherwise, its pod cannot be replaced while the webhook is down.
alternative: kubectl get validatingwebhookconfiguration <name> -o yaml | sed 's/Ignore/Fail/' | kubectl replace -f -
nearMiss: kubectl patch validatingwebhookconfiguration <name> -p '{"webhooks":[{"name":"check.example.com","timeoutSeconds":1}]}'
