/** As the `machine` of a login or command: the jump host. No node can have this name. */
export const jumpHostLogin = '@jump'
