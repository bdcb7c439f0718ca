-- A survey's question in a second language.
ALTER TABLE survey ADD COLUMN second_question text;
