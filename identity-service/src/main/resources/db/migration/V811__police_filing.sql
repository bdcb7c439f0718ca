ALTER TABLE branding ADD COLUMN police_filing_number text;
