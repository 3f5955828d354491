set -e
kubectl create namespace {{param.ns}}
mkdir -p notice/templates
cd notice
printf '%s\n' 'apiVersion: v2' 'name: notice' 'version: 0.1.0' > Chart.yaml
echo 'image: nginx:1.27' > values.yaml
cat > templates/configmap.yaml <<'EOF'
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
data:
  index.html: Nothing to report
EOF
cat > templates/service.yaml <<'EOF'
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
spec:
  selector:
    app: {{ .Release.Name }}
  ports:
  - port: 80
EOF
cat > templates/deployment.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  replicas: 1
  selector:
    matchLabels:
      app: {{ .Release.Name }}
  template:
    metadata:
      labels:
        app: {{ .Release.Name }}
    spec:
      volumes:
      - name: page
        configMap:
          name: {{ .Release.Name }}
      containers:
      - name: web
        image: {{ .Values.image }}
        volumeMounts:
        - name: page
          mountPath: /usr/share/nginx/html
EOF
