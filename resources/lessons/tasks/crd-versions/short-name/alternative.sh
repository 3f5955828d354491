kubectl patch crd caches.example.com --type=merge -p '{"spec": {"names": {"shortNames": ["cch", "ch"]}}}'
