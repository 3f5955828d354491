cat >> status.yaml <<'EOF'
          readOnlyRootFilesystem: true
        volumeMounts:
        - {name: page, mountPath: /srv/www}
      volumes:
      - {name: page, emptyDir: {}}
EOF
kubectl apply -f status.yaml
