. /opt/orrery/lesson.sh
try() { kubectl run "check-$RANDOM" --image=nginx -l "$1" --dry-run=server --request-timeout=5s 2>&1; }
# Explains a failed call by the caBundle, if that is at fault.
bundle_fits() {
  kubectl get validatingwebhookconfiguration/screen ||
    found 'ValidatingWebhookConfiguration `screen` is gone, so nothing judges pods. Restart the lesson, and change only its `caBundle`' || return
  conforms ValidatingWebhookConfiguration/screen '.webhooks[0].clientConfig.caBundle // "" | @base64d
    | must(contains("BEGIN CERTIFICATE"); "has a `caBundle` that is not a certificate in base64. Copy the value of `tls.crt` as it is"),
      must(contains("'"$(field secret/screen '.data.tls\.crt' -n checks)"'" | @base64d | rtrimstr("\n"));
        "has a `caBundle` that differs from `tls.crt` in Secret `screen`. Replace it with that value")'
}
admitted() { try app=trial || { bundle_fits && succeeds 'Creating a pod' try app=trial; }; }
judged() {
  [[ $(try webhook-e2e-test=webhook-disallow) == *'denied the request'* ]] ||
    { bundle_fits && found 'The webhook does not deny a pod with its test label. Its rules and clientConfig.service must stay as they were'; }
}
check 'An ordinary pod is admitted' admitted
check 'The webhook denies a bad pod' judged
guard 'A failed call still refuses the request' equals Fail ValidatingWebhookConfiguration/screen '.webhooks[0].failurePolicy'
