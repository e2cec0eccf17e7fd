jinja_found: fallback
