. /opt/orrery/lesson.sh
# additions: first
pod=$(pods_of web | head -1)
removed() { ! kubectl exec "$pod" -- test -e /usr/share/nginx/html/ready || found "Pod \`$pod\` still has the file /usr/share/nginx/html/ready"; }
unready() {
  removed && conforms "pod/$pod" '.status.containerStatuses[0] | must(.state.running; "is not running"),
    must(.ready | not; "is still ready. The probe has to fail three times")'
}
check 'The pod of web runs, but is not ready' unready
