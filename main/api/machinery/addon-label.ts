/** On each object that enabling one of the lab's add-ons has created. Its value is the add-on's name. */
export const addonLabel = 'orrery.example/addon'
