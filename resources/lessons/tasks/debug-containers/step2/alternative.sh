kubectl debug pod/import --copy-to import-debug -c import -- sh -c 'sleep infinity'
