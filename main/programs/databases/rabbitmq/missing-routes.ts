/** The routes of the management API that are missing here, by method. `*` stands for a name. */
const missingRoutes: Readonly<Record<string, string>> = {
  GET: `
    cluster-name nodes/* nodes/*/memory nodes/*/memory/* extensions all-configuration definitions/*
    vhosts/*/connections connections/* connections/username/* connections/*/channels vhosts/*/channels channels/*
    consumers/* exchanges/*/*/bindings/source exchanges/*/*/bindings/destination bindings/*/e/*/q/*
    bindings/*/e/*/q/*/* bindings/*/e/*/e/* bindings/*/e/*/e/*/* vhosts/* vhosts/*/permissions
    vhosts/*/topic-permissions users/without-permissions users/*/permissions users/*/topic-permissions user-limits
    user-limits/* permissions/*/* topic-permissions topic-permissions/*/* topic-permissions/*/*/* parameters
    parameters/* parameters/*/* parameters/*/*/* global-parameters global-parameters/* policies policies/*
    policies/*/* operator-policies operator-policies/* operator-policies/*/* healthchecks/node/*
    health/checks/certificate-expiration/*/* health/checks/node-is-mirror-sync-critical vhost-limits vhost-limits/*
    feature-flags auth auth/attempts/* auth/attempts/*/source`,
  PUT: `
    cluster-name user-limits/*/* topic-permissions/*/* parameters/*/*/* global-parameters/* policies/*/*
    operator-policies/*/* vhost-limits/*/* feature-flags/*/enable`,
  DELETE: `
    connections/username/* bindings/*/e/*/q/*/* bindings/*/e/*/e/*/* user-limits/*/* permissions/*/*
    topic-permissions/*/* topic-permissions/*/*/* parameters/*/*/* global-parameters/* policies/*/*
    operator-policies/*/* vhost-limits/*/* reset reset/* auth/attempts/* auth/attempts/*/source`,
  POST: `
    all-configuration definitions/* queues/*/*/actions bindings/*/e/*/e/* vhosts/*/start/* users/bulk-delete
    rebalance/queues`,
}

/** The missing route that matches a request, such as `GET /api/policies`. `parts` is the path after `/api`. */
export function missingRoute(method: string, parts: readonly string[]): string | undefined {
  const route = (Object.hasOwn(missingRoutes, method) ? missingRoutes[method]! : '').match(/\S+/g)?.find((each) => {
    const pattern = each.split('/')
    return pattern.length === parts.length && pattern.every((part, at) => part === '*' || part === parts[at])
  })
  return route && `${method} /api/${route}`
}
