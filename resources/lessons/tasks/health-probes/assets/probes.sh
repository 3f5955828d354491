. /opt/orrery/lesson.sh

# probes FIELD PATH: that probe of web requests the path from port 80 every 5 seconds, and acts within 6 failures.
probes() {
  conforms deployment/web 'main | [80, (.ports[]? | select(.containerPort == 80).name)] as $ports | "has a '"$1"' that" as $that | .'"$1"'
    | must(.; "has no '"$1"' yet. Save the file, and run `kubectl apply -f web.yaml`"),
      must(.httpGet; "\($that) makes no HTTP request. Use httpGet"),
      (.httpGet | must("/" + (.path | ltrimstr("/") | split("?")[0]) == "'"$2"'"; "\($that) requests \(.path), and not '"$2"'"),
        must(.port | IN($ports[]); "\($that) uses port \(.port | tojson), but nginx listens on port 80"),
        must(.scheme == "HTTP" and .host == null; "\($that) sets a scheme or a host. Leave those out")),
      must(.periodSeconds == 5; "\($that) runs every \(.periodSeconds) seconds. Set periodSeconds"),
      must(.failureThreshold <= 6; "\($that) acts only after \(.failureThreshold) failures. Set failureThreshold to 6 or less")'
}
