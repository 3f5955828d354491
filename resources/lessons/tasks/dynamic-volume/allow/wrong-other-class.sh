kubectl patch storageclass disk -p '{"allowVolumeExpansion":true}'
