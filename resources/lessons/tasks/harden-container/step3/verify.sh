. /opt/orrery/harden-container.sh
check 'A volume holds /srv/www' from_file status.yaml has '[main.volumeMounts[]?.mountPath] as $paths
  | must(any($paths[] | rtrimstr("/"); IN("/srv", "/srv/www")); "mounts \(if $paths == [] then "no volume yet" else "a volume at \($paths | shown)" end). The server writes to `/srv/www`, so use that as the `mountPath`")'
check 'Its root file system is read-only' read_only
check 'The page is up' page_is_up
same_application
