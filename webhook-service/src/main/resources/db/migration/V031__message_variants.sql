-- The suffix of the keys of a message's texts, if it does not have its moment's usual texts.
alter table message add column variant text;
