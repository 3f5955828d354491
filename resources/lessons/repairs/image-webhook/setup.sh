set -e
. /opt/orrery/lesson.sh
folder=/etc/kubernetes/pki/admission
mkdir -p $folder
kubectl create namespace scanner
kubectl -n scanner create service clusterip scanner --tcp=443
address=$(field service/scanner .spec.clusterIP -n scanner)
work=$(mktemp -d)
certificate() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj "/CN=$1" \
    -addext "subjectAltName=IP:$address" -keyout "$work/tls.key" -out "$2"
}
certificate retired-scanner $folder/ca.crt
certificate scanner $folder/scanner.crt
kubectl -n scanner create secret tls scanner --cert=$folder/scanner.crt --key="$work/tls.key"
rm -r "$work"
kubectl -n scanner create -f - <<'EOF'
apiVersion: v1
kind: ConfigMap
metadata: {name: scanner}
data:
  default.conf: |
    server {
      listen 443 ssl;
      ssl_certificate /tls/tls.crt;
      ssl_certificate_key /tls/tls.key;
      location / { proxy_pass http://127.0.0.1:8080; }
    }
  review.py: |
    import json
    from http.server import BaseHTTPRequestHandler, HTTPServer

    class Review(BaseHTTPRequestHandler):
        def do_POST(self):
            review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            images = [container["image"] for container in review["spec"]["containers"]]
            banned = any(image.endswith("nginx:1.14.2") for image in images)
            review["status"] = {"allowed": not banned, "reason": "known vulnerabilities" if banned else ""}
            body = json.dumps(review).encode()
            self.send_response(422 if "busybox:unscannable" in images else 200)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    HTTPServer(("127.0.0.1", 8080), Review).serve_forever()
EOF
eventually kubectl -n scanner get serviceaccount default
kubectl -n scanner create -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata: {name: scanner, labels: {app: scanner}}
spec:
  containers:
    - name: review
      image: python:3.13-alpine
      command: [python, -u, /app/review.py]
      volumeMounts: [{name: files, mountPath: /app}]
    - name: tls
      image: nginx
      volumeMounts: [{name: files, mountPath: /etc/nginx/conf.d}, {name: tls, mountPath: /tls}]
  volumes:
    - {name: files, configMap: {name: scanner}}
    - {name: tls, secret: {secretName: scanner}}
EOF
kubectl -n scanner wait --for=condition=Ready pod/scanner --timeout=180s
cat > $folder/scanner.conf <<EOF
apiVersion: v1
kind: Config
clusters:
  - name: scanner
    cluster:
      server: https://$address/review
      certificate-authority: $folder/ca.crt
users:
  - name: api-server
    user: {}
contexts:
  - name: scanner
    context: {cluster: scanner, user: api-server}
current-context: scanner
EOF
cat > $folder/admission.yaml <<EOF
apiVersion: apiserver.config.k8s.io/v1
kind: AdmissionConfiguration
plugins:
  - name: ImagePolicyWebhook
    configuration:
      imagePolicy:
        kubeConfigFile: $folder/scanner.conf
        allowTTL: 30
        denyTTL: 30
        retryBackoff: 50
        defaultAllow: true
EOF
old=$(crictl ps -q --name kube-apiserver)
sed -i "s|^\( *\)- --enable-admission-plugins=.*|&,ImagePolicyWebhook\n\1- --admission-control-config-file=$folder/admission.yaml|" \
  /etc/kubernetes/manifests/kube-apiserver.yaml
restarted() { [ "$(crictl ps -q --name kube-apiserver)" != "$old" ] && kubectl get --raw /readyz --request-timeout=2s; }
eventually restarted
