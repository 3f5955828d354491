/** Holds `resources/`, which is fetched at each start. */
export const productFolder = '/app'
/** The only folder that the browser stores. */
export const homeFolder = '/orrery'
export const temporaryFolder = '/tmp'
