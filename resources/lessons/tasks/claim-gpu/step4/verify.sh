. /opt/orrery/claim-gpu.sh
exists() {
  field resourceclaim/shared-gpu .metadata.name && return
  ! field resourceclaimtemplate/shared-gpu .metadata.name ||
    found '`shared-gpu` is a ResourceClaimTemplate. Change its kind to ResourceClaim, and apply the file again' || return
  field resourceclaim/shared-gpu .metadata.name
}
one_gpu() {
  exists && conforms resourceclaim/shared-gpu '"A claim cannot change, so delete it and create it again" as $redo
    | [.spec.devices.requests[]? | .exactly // .firstAvailable[0]] | (map(.count // 1) | add // 0) as $count
    | must($count == 1; "asks for \($count) devices. \($redo)"),
      must(.[0].deviceClassName == "gpu.example.com"; "has the `deviceClassName` \(.[0].deviceClassName). \($redo)")'
}
check 'ResourceClaim shared-gpu asks for one GPU' from_file one-gpu.yaml one_gpu
