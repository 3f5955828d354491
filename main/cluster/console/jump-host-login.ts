/** The `machine` of a login or command that selects the jump host. No node can have this name. */
export const jumpHostLogin = '@jump'
