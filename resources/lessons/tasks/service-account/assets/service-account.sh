. /opt/orrery/lesson.sh

account=system:serviceaccount:default:inventory
uses_account() {
  conforms deployment/inventory 'must(pod.serviceAccountName == "inventory";
    "has the `serviceAccountName` \(pod.serviceAccountName // "default"). Set it to inventory")'
}
