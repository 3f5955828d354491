cat >> /etc/kubernetes/manifests/kube-apiserver.yaml <<'END'
  - name: audit
    hostPath: {path: /var/log/kubernetes, type: DirectoryOrCreate}
END
