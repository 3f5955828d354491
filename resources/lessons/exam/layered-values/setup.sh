set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
mkdir -p kiosk/chart/templates
cd kiosk
printf '%s\n' 'apiVersion: v2' 'name: kiosk' 'version: 0.1.0' > chart/Chart.yaml
cat > chart/values.yaml <<'EOF'
replicas: 1
image:
  repository: nginx
  tag: "1.26"
greeting: hello
podLabels: {}
nodeSelector:
  hardware: touchscreen
EOF
cat > chart/templates/configmap.yaml <<'EOF'
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
data:
  GREETING: {{ .Values.greeting | quote }}
EOF
sed 's/{{param.fault.good}}/{{param.fault.bad}}/' > chart/templates/deployment.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels:
      app: {{ .Release.Name }}
  template:
    metadata:
      labels:
        app: {{ .Release.Name }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      nodeSelector: {{ toJson .Values.nodeSelector }}
      containers:
        - name: kiosk
          image: {{ .Values.image.repository }}:{{ .Values.image.tag }}
          envFrom:
            - configMapRef:
                name: {{ .Release.Name }}
EOF
printf '%s\n' 'replicas: 3' 'greeting: welcome' 'image:' '  tag: "1.27"' 'podLabels:' '  team: retail' > common.yaml
for region in north south; do printf '%s\n' 'replicas: 2' "greeting: welcome-$region" > $region.yaml; done
md5sum $PWD/{common,north,south,chart/values}.yaml > /opt/orrery/values.md5
keep_originals /opt/orrery/values.md5
