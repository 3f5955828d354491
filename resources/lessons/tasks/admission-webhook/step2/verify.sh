. /opt/orrery/lesson.sh
. /opt/orrery/exam.sh
webhook() { conforms ValidatingWebhookConfiguration/screen ".webhooks[0] | $1"; }
check 'Only checks and kube-system are exempt' webhook '
  def covers($name): .namespaceSelector // {} | selects({"kubernetes.io/metadata.name": $name});
  (("checks", "kube-system") as $name | must(covers($name) | not; "has a `namespaceSelector` that still selects `\($name)`. Put that name in the `values` of a `NotIn` expression")),
  (("default", "kube-public", "later") as $name | must(covers($name); "has a `namespaceSelector` that would skip a namespace named \($name). Use NotIn, with only the two names"))'
check 'screen is ready' rolled_out deployment/screen 1 -n checks
guard 'A failed call still refuses the request' webhook 'want(.failurePolicy; "Fail")'
