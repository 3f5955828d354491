. /opt/orrery/settings.sh
defaults='.evictionHard | want(."nodefs.available"; "10%"), want(."imagefs.available"; "15%")'
check 'The thresholds for disk space are the defaults' in_force "$defaults" '
  if .evictionHard | has("nodefs.available") or has("imagefs.available") then '"$defaults"'
  else want("`mergeDefaultEvictionSettings`"; .mergeDefaultEvictionSettings; true) end'
guard 'The memory threshold is 200Mi' memory_threshold
guard 'The system has 250m and 256Mi' reserved
