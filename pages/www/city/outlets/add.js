/// The form that adds an outlet which is in no register.
import { requestWithRetry } from '../../shared/api.js';
import { openFormDialog } from '../../shared/forms.js';
import { secondNameFields } from '../../shared/second-name/field.js';
import { navigate, viewLink } from '../../shared/url-state.js';
import { placeOf, placeInput } from '../place-input.js';
import { kindField } from './fields.js';
import { texts } from './texts.js';

export function openAddDialog() {
  const place = placeInput();
  openFormDialog({
    title: texts.add,
    button: texts.add,
    successText: texts.isAdded,
    text: place.part,
    fields: [
      { name: 'name', label: texts.name, max: 120 },
      ...secondNameFields('secondName', 120),
      kindField(),
      { name: 'address', label: texts.address, isOptional: true, max: 200 },
      ...secondNameFields('secondAddress', 200),
      { name: 'phone', label: texts.phone, kind: 'tel', isOptional: true, max: 40 },
      ...place.fields,
    ],
    run: async ({ name, secondName, category, address, secondAddress, phone, ...at }) => {
      const created = await requestWithRetry('POST', '/v1/outlets', {
        name,
        secondName: secondName || undefined,
        categories: [category],
        address: address || undefined,
        secondAddress: secondAddress || undefined,
        phone: phone || undefined,
        point: placeOf(at),
      });
      navigate(viewLink({ id: created.outletId }));
    },
  });
}
